// Package sockrpc is empty here. Splitbrain's build fills it, so these tests run only there.
package sockrpc
