// Guestbook is a web application that keeps its entries in a file on a volume.
package main

import (
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
)

const entryBytesMax = 1024

// add answers only when the entry is on the disk.
func add(book *os.File) http.HandlerFunc {
	return func(answer http.ResponseWriter, request *http.Request) {
		entry, err := io.ReadAll(http.MaxBytesReader(answer, request.Body, entryBytesMax))
		if err != nil {
			http.Error(answer, err.Error(), http.StatusBadRequest)
			return
		}
		if _, err = fmt.Fprintf(book, "%q\n", entry); err == nil {
			err = book.Sync()
		}
		if err != nil {
			http.Error(answer, err.Error(), http.StatusInternalServerError)
		}
	}
}

func main() {
	path := flag.String("file", "/data/entries.txt", "where the entries are kept")
	flag.Parse()
	book, err := os.OpenFile(*path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		log.Fatal(err)
	}
	http.HandleFunc("POST /entries", add(book))
	http.HandleFunc("GET /entries", func(answer http.ResponseWriter, request *http.Request) {
		http.ServeFile(answer, request, *path)
	})
	http.HandleFunc("GET /{$}", func(answer http.ResponseWriter, _ *http.Request) {
		fmt.Fprintln(answer, "Welcome to the guestbook")
	})
	http.HandleFunc("GET /metrics", func(answer http.ResponseWriter, _ *http.Request) {
		file, err := book.Stat()
		if err != nil {
			http.Error(answer, err.Error(), http.StatusInternalServerError)
			return
		}
		fmt.Fprintf(answer, "# TYPE guestbook_size_bytes gauge\nguestbook_size_bytes %d\n", file.Size())
	})
	log.Fatal(http.ListenAndServe(":8080", nil))
}
