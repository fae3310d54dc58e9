// Two example histories of a register: one that is linearizable, and one with a stale read. And an example of a user's
// own model.

export const HEALTHY = `; Three clients of one register. Operations that overlap may take effect in either order.
{:process 0, :type :invoke, :f :write, :value 1}
{:process 1, :type :invoke, :f :read,  :value nil}
{:process 0, :type :ok,     :f :write, :value 1}
{:process 2, :type :invoke, :f :write, :value 2}
{:process 1, :type :ok,     :f :read,  :value 1}
{:process 0, :type :invoke, :f :read,  :value nil}
{:process 1, :type :invoke, :f :cas,   :value [2 3]}
{:process 0, :type :ok,     :f :read,  :value 1}
{:process 2, :type :ok,     :f :write, :value 2}
{:process 0, :type :invoke, :f :read,  :value nil}
{:process 1, :type :ok,     :f :cas,   :value [2 3]}
{:process 2, :type :invoke, :f :write, :value 4}
{:process 0, :type :ok,     :f :read,  :value 3}
{:process 1, :type :invoke, :f :read,  :value nil}
{:process 1, :type :ok,     :f :read,  :value 3}
; The client never got an answer to this write. The next read shows that it took effect.
{:process 2, :type :info,   :f :write, :value 4}
{:process 0, :type :invoke, :f :read,  :value nil}
{:process 0, :type :ok,     :f :read,  :value 4}
`;

export const STALE = `; The write of 2 has returned before the last read begins, but that read returns 1.
{:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok,     :f :write, :value 1}
{:process 1, :type :invoke, :f :read,  :value nil}
{:process 2, :type :invoke, :f :write, :value 2}
{:process 1, :type :ok,     :f :read,  :value 1}
{:process 0, :type :invoke, :f :read,  :value nil}
{:process 2, :type :ok,     :f :write, :value 2}
{:process 0, :type :ok,     :f :read,  :value 2}
{:process 1, :type :invoke, :f :read,  :value nil}
{:process 0, :type :invoke, :f :write, :value 3}
{:process 1, :type :ok,     :f :read,  :value 1}
{:process 0, :type :ok,     :f :write, :value 3}
{:process 2, :type :invoke, :f :read,  :value nil}
{:process 2, :type :ok,     :f :read,  :value 3}
`;

export const COUNTER = `// A counter.
const initial = 0;

// Returns [is the answer possible, next state].
// If pending is true, there is no output.
function step(count, { f, input, output, pending }) {
  if (f === "add") return [true, count + input];
  if (f === "read")
    return [pending || output === count, count];
}

// Optional, for speed: what changes no state.
const reads = ({ f }) => f === "read";
`;
