# The targets of the batches. No step reads their repositories.
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: cart
  annotations:
    backstage.io/source-location: url:https://git.example.com/shop/cart/tree/main/
spec: { type: service, lifecycle: production, owner: group:default/approvers }
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: checkout
  annotations:
    backstage.io/source-location: url:https://git.example.com/shop/checkout/tree/main/
spec: { type: service, lifecycle: production, owner: group:default/approvers }
