# Builds a release when a tag such as v0.2.0 is pushed: the single-file app, zips of the site and the
# embed kit, and an archive of the binaries for each platform. See "Releases" in docs/contributing.md.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
env:
  # Keep this equal to rust-version in Cargo.toml. tests/tooling checks that.
  RUSTUP_TOOLCHAIN: 1.100.1
jobs:
  # Runs the full tier and the matrices, and uploads the zip of the site that it tested.
  site:
    uses: ./.github/workflows/test.yml
    # A caller must grant what any called job declares, although a tag does not publish to Pages.
    permissions:
      contents: read
      pages: write
      id-token: write
  binaries:
    needs: site
    strategy:
      matrix:
        include:
          # Ubuntu 22.04 in a container, so that the binaries run with glibc 2.35.
          - { runner: ubuntu-24.04, container: "buildpack-deps:jammy" }
          - { runner: ubuntu-24.04-arm, container: "buildpack-deps:jammy" }
          - { runner: macos-15 }
          - { runner: macos-15-intel }
    runs-on: ${{ matrix.runner }}
    container: ${{ matrix.container }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: site
      - name: Install rustup
        if: matrix.container
        run: |
          curl --proto '=https' -sSf https://sh.rustup.rs | sh -s -- -y --default-toolchain none
          echo "$HOME/.cargo/bin" >>"$GITHUB_PATH"
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - run: scripts/pack-tool --site etcdscope.zip
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.runner }}
          path: target/etcdscope-*.tar.gz
  publish:
    needs: binaries
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: assets
          merge-multiple: true
      # The site contains the single-file app, so this attaches the copy that was tested.
      - run: unzip -j assets/etcdscope.zip etcdscope/etcdscope.html -d assets
      # After a partial re-run, the artifacts include the traces of the failed attempt.
      - run: >-
          gh release create "$GITHUB_REF_NAME" assets/etcdscope*.zip assets/etcdscope.html assets/etcdscope-*.tar.gz
          --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
