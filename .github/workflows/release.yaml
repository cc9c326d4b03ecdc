# A tag vVERSION makes a draft release: archive, Debian package and image for each architecture, and their checksums.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  package:
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    defaults:
      run:
        shell: bash
    env:
      ARCHITECTURE: ${{ matrix.architecture }}
    steps:
      - uses: actions/checkout@v6
      - name: Check that the tag is the project's version
        id: version
        run: |
          grep -F "project(skidpad VERSION ${GITHUB_REF_NAME#v} " CMakeLists.txt
          echo "number=${GITHUB_REF_NAME#v}" >> "$GITHUB_OUTPUT"
      - name: Build
        run: |
          docker run --rm -v "$PWD:/source" -w /source debian:12 ./dev package
          mkdir release
          cp build/skidpad-*.tar.gz build/skidpad_*.deb release/
      - name: Try the archive
        uses: ./
        with:
          archive: release/skidpad-${{ steps.version.outputs.number }}-linux-${{ matrix.architecture }}.tar.gz
          scenario: node-loss
      - name: Build and try the image
        run: |
          version=${GITHUB_REF_NAME#v}
          docker build -t "skidpad:$version" .
          docker run --rm "skidpad:$version" run conformance --driver sim --quiet
          docker run --rm --entrypoint test "skidpad:$version" -s /etc/ssl/certs/ca-certificates.crt
          docker save "skidpad:$version" | gzip > "release/skidpad-$version-image-$ARCHITECTURE.tar.gz"
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.architecture }}
          path: release

  publish:
    needs: package
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          merge-multiple: true
      - run: sha256sum skidpad* > SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --verify-tag --generate-notes skidpad* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
