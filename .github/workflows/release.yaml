# Pushing a tag such as v1.2.0 publishes the packages as a release, and the site on GitHub Pages. docs/install.md has the two settings that it needs.
name: release

on:
  push:
    tags: ['v[0-9]*']

permissions: {}

concurrency: release # two tags must not overtake each other on the way to the site

jobs:
  test:
    uses: ./.github/workflows/test.yaml
    permissions:
      contents: read

  build:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 120
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # Go takes the version from the tags
          persist-credentials: false
      - uses: actions/setup-go@v5
        with:
          go-version: '1.26'
          cache: false
      - id: pages
        uses: actions/configure-pages@v5
      - name: Build the packages and the site
        env:
          REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
          SITE: ${{ steps.pages.outputs.base_url }}
        run: |
          .ci/package --url "$REPOSITORY/releases/download/$GITHUB_REF_NAME" --repository "$REPOSITORY" --site "$SITE"
          unzip -q dist/sim_*_web.zip
          mv sim_*_web site
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: dist
      - uses: actions/upload-pages-artifact@v3
        with:
          path: site

  packages:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: packages
          path: dist
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" dist/* --verify-tag \
            --notes "Before you upgrade, read $GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md"

  site:
    needs: packages # its manual links to them
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v4
