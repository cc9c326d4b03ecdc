apiVersion: v2
name: shop
description: A web server with a database, which passes skidpad's gate
version: 1.4.0
appVersion: "1.4"
