// Records the creation of errors, and checks if an error was created because the stack ran out. This file is evaluated before
// all others. The code is a function that Rust calls with `noted`, which the engine then calls for each new error. It returns
// the function that converts the trace of an error into a text. See trace.rs.
(noted) => {
  const { apply, defineProperty, deleteProperty, getOwnPropertyDescriptor, getPrototypeOf } = Reflect;
  const { isArray } = Array;
  const { prototype: range } = RangeError;
  const { prototype: syntax } = SyntaxError;
  const { get: sitesOf, ...stack } = getOwnPropertyDescriptor(Error.prototype, "stack");

  // Returns true if `error` is a new error that reports a stack overflow. An older error, which has a trace already, is not checked:
  // the program may have changed it, and its code would then run here.
  noted.ranOut = (error) => {
    if (apply(sitesOf, error, []) !== undefined) return false;
    const message = getOwnPropertyDescriptor(error, "message")?.value;
    const prototype = getPrototypeOf(error);
    // The first error is for a call, the second for the compilation of a regular expression.
    return (
      (prototype === range && message === "Maximum call stack size exceeded") ||
      (prototype === syntax && message === "stack overflow")
    );
  };
  const { set: prepareBy } = getOwnPropertyDescriptor(Error, "prepareStackTrace");
  // Removes the hook, so that the engine no longer calls `noted`.
  noted.forget = () => {
    apply(prepareBy, Error, [undefined]);
    return true;
  };
  apply(prepareBy, Error, [noted]);
  for (const name of ["captureStackTrace", "prepareStackTrace", "stackTraceLimit"]) deleteProperty(Error, name);

  // ---- The trace as a text ----
  const [site] = apply(sitesOf, new Error(), []);
  const { getFunction, getFunctionName, getFileName, getLineNumber, getColumnNumber, isNative } = getPrototypeOf(site);
  // The file, the line and the column of a stack frame.
  const place = (site) => {
    const line = apply(getLineNumber, site, []);
    const file = apply(getFileName, site, []);
    // Positions in our own files are left out. They change between versions, and a program can emit a trace.
    return line === null || file === "splitbrain" ? file : `${file}:${line}:${apply(getColumnNumber, site, [])}`;
  };
  // A stack frame as a line of a trace.
  const told = (site) => {
    // In a syntax error the place has no function.
    if (apply(getFunction, site, []) === null) return place(site);
    return `${apply(getFunctionName, site, []) ?? "<anonymous>"} (${apply(isNative, site, []) ? "native" : place(site)})`;
  };
  // Returns the stack trace of an error as text, with one line for each frame (*site*).
  const trace = (error) => {
    const sites = apply(sitesOf, error, []);
    if (!isArray(sites)) return sites;
    let text = "";
    for (let i = 0; i < sites.length; i++) text += `    at ${told(sites[i])}\n`;
    return text;
  };
  const { get } = getOwnPropertyDescriptor(
    {
      get stack() {
        return trace(this);
      },
    },
    "stack",
  );
  defineProperty(Error.prototype, "stack", { ...stack, get });
  return trace;
};
