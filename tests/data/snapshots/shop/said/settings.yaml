apiVersion: v1
data:
  currency: EUR
  greeting: 你好
kind: ConfigMap
metadata:
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: |
      {"apiVersion":"v1","data":{"currency":"EUR","greeting":"hello"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"settings","namespace":"shop"}}
  creationTimestamp: "2026-12-23T14:24:26Z"
  name: settings
  namespace: shop
  resourceVersion: "753"
  uid: 959e8507-036d-4a83-ade4-04d7adb036f8
