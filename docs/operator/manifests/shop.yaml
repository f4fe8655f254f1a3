apiVersion: db.example.com/v1
kind: MysqlCluster
metadata:
  name: shop
spec:
  size: 3
