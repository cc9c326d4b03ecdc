web:
  image: example.com/shop
  replicas: 2
database:
  image: example.com/database:17
  storage: 1Gi
