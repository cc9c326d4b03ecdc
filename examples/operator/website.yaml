apiVersion: example.com/v1
kind: Website
metadata: {name: blog, namespace: websites}
spec: {page: Hello, replicas: 2, public: true}
