# .github/workflows/classroom.yml in the template of an assignment, which also has splitbrain.tgz, the npm package. A student can read and
# edit this file, so it gives feedback. Grade with your own seeds on your own machine.
name: Autograding Tests
on: [push, repository_dispatch]
permissions:
  checks: write
  actions: read
  contents: read
jobs:
  run-autograding-tests:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
        with: { path: class/student, persist-credentials: false }
      - uses: actions/setup-go@v6
        with: { go-version: "1.24.0", cache: false }
      - run: npm install --global ./class/student/splitbrain.tgz && go -C class/student/src mod download
      - id: splitbrain
        run: |
          splitbrain grade class --lab raft --out grades || [ $? -eq 1 ]
          echo "result=$(base64 -w0 grades/students/student/classroom.json)" >> "$GITHUB_OUTPUT"
      - uses: classroom-resources/autograding-grading-reporter@v1
        env:
          SPLITBRAIN_RESULTS: ${{ steps.splitbrain.outputs.result }}
        with:
          runners: splitbrain
