# Runs the lints, the native tests and the browser tests as parallel jobs. Pull requests and branches
# get the default tier. On main it runs the full tier, and then publishes the build that was tested to
# GitHub Pages. release.yml calls it for a tag, which adds the matrices, and ships the build that
# passed the full tier. A manual run only builds and publishes, which gives a fork its site.
name: test
on:
  push:
    branches: ["**"]
  pull_request:
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
# One run per branch at a time, so that an older commit is never published after a newer one.
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.ref != 'refs/heads/main' }}
env:
  # Keep this equal to rust-version in Cargo.toml. tests/tooling checks that.
  RUSTUP_TOOLCHAIN: 1.100.1
  TEST_TIER: ${{ (github.ref == 'refs/heads/main' || github.ref_type == 'tag') && 'full' || 'default' }}
jobs:
  test:
    name: ${{ matrix.job }}
    strategy:
      fail-fast: false
      matrix:
        # The site job uploads the build that it has tested.
        job: ${{ fromJSON(github.event_name == 'workflow_dispatch' && '["site"]' || github.ref_type == 'tag' && '["lint", "native", "site", "matrices"]' || '["lint", "native", "site"]') }}
    runs-on: ubuntu-24.04
    # Debian packages Firefox ESR and WebKit's WebDriver. Without them, the full tier skips tests and fails.
    container:
      image: rust:1.100.1-bookworm
      options: --init --shm-size=2g
    timeout-minutes: 180
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
      # The runner's user owns both directories, and git and Firefox refuse that when they run as root.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE" && chown root "$HOME"
      - uses: actions/setup-go@v7
        if: matrix.job == 'native' && env.TEST_TIER == 'full'
        with:
          go-version: "1.27"
          cache: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Install Rust
        run: >-
          rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
          --component clippy,rustfmt --target wasm32-unknown-unknown
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.job }}-${{ env.TEST_TIER }}
          # The build tools and the Raft oracle are workspaces of their own.
          workspaces: |
            . -> target
            scripts -> ../target/tools
            tests/oracle -> ../../target/oracle
          cache-directories: ~/.cache/etcdscope
          cache-on-failure: true
      - if: matrix.job == 'lint'
        run: scripts/lint
      - if: matrix.job == 'native'
        run: scripts/test tooling unit native oracle ${{ env.TEST_TIER == 'full' && 'examples' || '' }}
      # Without Pages, the tests still run, and only the publish job fails.
      - id: pages
        if: matrix.job == 'site' && github.ref == 'refs/heads/main'
        uses: actions/configure-pages@v6
        continue-on-error: true
      - if: steps.pages.outcome == 'failure'
        run: echo "::warning::The site's URL is unknown, so it gets no link previews or sitemap. Is Pages enabled?"
      - if: matrix.job == 'site'
        run: scripts/test build ${{ github.event_name != 'workflow_dispatch' && (env.TEST_TIER == 'full' && 'browser replay cross' || 'browser replay') || '' }}
        env:
          # The build step passes this to `scripts/build --base-url`.
          BASE_URL: ${{ steps.pages.outputs.base_url }}
          REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
      - if: matrix.job == 'matrices'
        run: scripts/test matrices
      - if: contains(fromJSON('["site", "matrices"]'), matrix.job) && failure()
        uses: actions/upload-artifact@v7
        with:
          name: playwright-${{ matrix.job }}
          path: target/playwright
          if-no-files-found: ignore
      - if: matrix.job == 'site' && github.ref == 'refs/heads/main'
        uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - if: matrix.job == 'site' && (github.ref_type == 'tag' || github.event_name == 'workflow_dispatch')
        uses: actions/upload-artifact@v7
        with:
          name: site
          path: |
            target/etcdscope.zip
            target/etcdscope-kit.zip
          if-no-files-found: error
  publish:
    needs: test
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
