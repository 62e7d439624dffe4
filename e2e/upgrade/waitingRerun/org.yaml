# The story needs four people: one launches, one runs again, and two approve. No other story knows this group.
apiVersion: backstage.io/v1alpha1
kind: User
metadata:
  name: omar
spec: { memberOf: [orders] }
---
apiVersion: backstage.io/v1alpha1
kind: Group
metadata:
  name: orders
spec: { type: team, children: [] }
