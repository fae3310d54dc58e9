// Comlink sends only the name, the message and the stack of an error. This adds its other fields, such as `code` and
// `line`.

import { transferHandlers } from "comlink";

const thrown = transferHandlers.get("throw");
if (thrown)
  transferHandlers.set("throw", {
    ...thrown,
    serialize(wrapper) {
      const { value: error } = wrapper as { value: unknown };
      const sent = thrown.serialize(wrapper);
      if (error instanceof Error) {
        // An object might not be cloneable, and the whole error would be lost. A story's warnings are plain data.
        const fields = Object.entries(error).filter(([name, field]) => Object(field) !== field || name === "warnings");
        Object.assign((sent[0] as { value: object }).value, Object.fromEntries(fields));
      }
      return sent;
    },
  });
