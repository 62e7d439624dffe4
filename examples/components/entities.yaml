# The sample components of `npm start`. The embedded cluster copies this file to the data folder, with the URL of their repositories.
apiVersion: backstage.io/v1alpha1
kind: System
metadata:
  name: online-shop
  title: Online Shop
  description: Sample components that the pipeline "Change a component" can change
spec:
  owner: group:default/platform
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: orders-api
  title: Orders API
  description: Takes and tracks orders
  tags: [nodejs, backend]
  annotations:
    backstage.io/source-location: url:REPOSITORIES_URL/orders-api/tree/HEAD/
spec:
  type: service
  lifecycle: production
  owner: group:default/approvers
  system: online-shop
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: storefront
  title: Storefront
  description: The shop's website
  tags: [nodejs, frontend]
  annotations:
    backstage.io/source-location: url:REPOSITORIES_URL/storefront/tree/HEAD/
spec:
  type: website
  lifecycle: production
  owner: group:default/platform
  system: online-shop
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: design-tokens
  title: Design Tokens
  description: The shop's colors and spacing
  tags: [nodejs, frontend]
  annotations:
    backstage.io/source-location: url:REPOSITORIES_URL/design-tokens/tree/HEAD/
spec:
  type: library
  lifecycle: production
  owner: group:default/approvers
  system: online-shop
