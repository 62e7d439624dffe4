# The files of each sample repository. Design Tokens is on Node.js 26 already, so the sample change finds nothing to do there.
orders-api:
  README.md: |
    # Orders API

    Takes and tracks orders.
  .nvmrc: |
    20
  package.json: |
    {
      "name": "orders-api",
      "version": "1.0.0",
      "private": true,
      "engines": {
        "node": ">=20"
      },
      "scripts": {
        "test": "node --check index.js"
      }
    }
  index.js: |
    require('node:http')
      .createServer((request, response) => response.end('[]'))
      .listen(8080);
  Dockerfile: |
    FROM node:20-slim
    WORKDIR /app
    COPY . .
    USER node
    CMD ["node", "index.js"]
storefront:
  README.md: |
    # Storefront

    The shop's website.
  .nvmrc: |
    20
  package.json: |
    {
      "name": "storefront",
      "version": "1.0.0",
      "private": true,
      "engines": {
        "node": ">=20"
      },
      "scripts": {
        "test": "node --check index.js"
      }
    }
  index.js: |
    require('node:http')
      .createServer((request, response) => response.end('<h1>Shop</h1>'))
      .listen(8080);
design-tokens:
  README.md: |
    # Design Tokens

    The shop's colors and spacing.
  .nvmrc: |
    26
  package.json: |
    {
      "name": "design-tokens",
      "version": "1.0.0",
      "private": true,
      "engines": {
        "node": ">=26"
      },
      "scripts": {
        "test": "node --check index.js"
      }
    }
  index.js: |
    module.exports = { primary: '#1f5493', spacing: 8 };
