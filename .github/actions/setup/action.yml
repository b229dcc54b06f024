name: Set up Go and Node.js
description: Installs the toolchains that every job needs, and restores their caches.
runs:
  using: composite
  steps:
    - uses: actions/setup-go@v6
      with:
        go-version: "1.26"
        check-latest: true # go.mod has the oldest release, which lacks security fixes
    - uses: actions/setup-node@v5
      with:
        node-version: 22
        cache: npm
        cache-dependency-path: site/package-lock.json
