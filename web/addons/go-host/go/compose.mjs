// Puts together the Go file that users save beside their key/value service. It is the file for Raft with another beginning and another
// last part, so that both talk to the page through the same code.

const LAST_PART = "// ---- Your lab ---";
const BUILD_TAGS = "//go:build";

/**
 * Returns the text of splitbrain_test.go for the Go package `name`, `kvraft` or `kvsrv`.
 * @param {string} name
 * @param {string} raft the text of splitbrain_test.go
 * @param {string} service the text of service.go.txt
 */
export function serviceFile(name, raft, service) {
  const shared = raft.slice(raft.indexOf(`\n${BUILD_TAGS}`) + 1, raft.indexOf(LAST_PART));
  const last = service.indexOf(LAST_PART);
  return service.slice(0, last) + shared.replace("package raft", `package ${name}`) + service.slice(last);
}
