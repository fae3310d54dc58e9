// Formats the arguments of `console.log` much as Node.js does, on one line. It stops soon after `room` characters, so a large value
// costs little. It calls no getter and no `toString` of the program, so printing changes nothing.
(parts, room) => {
  const MAX_DEPTH = 4;
  const open = [];
  let line = "";

  const write = (text) => {
    line += text.slice(0, room + 1);
  };
  const quoted = (text) => `'${JSON.stringify(text.slice(0, room)).slice(1, -1).replaceAll('\\"', '"')}'`;
  const writeAll = (before, items, writeItem, after) => {
    let separator = " ";
    write(before);
    for (const item of items) {
      if (line.length > room) return;
      write(separator);
      writeItem(item);
      separator = ", ";
    }
    write(separator === " " ? after : ` ${after}`);
  };
  const writeProperty = (object, key) => {
    const property = Object.getOwnPropertyDescriptor(object, key);
    if (property === undefined) write("<empty>");
    else if ("value" in property) writeValue(property.value);
    else write("[Getter]");
  };
  const writeEntry = ([key, value]) => {
    writeValue(key);
    write(" => ");
    writeValue(value);
  };
  const writeObject = (object) => {
    const writeField = (key) => {
      write(`${/^[A-Za-z_$][\w$]*$/.test(key) ? key : quoted(key)}: `);
      writeProperty(object, key);
    };
    if (Array.isArray(object)) writeAll("[", Array.prototype.keys.call(object), (i) => writeProperty(object, i), "]");
    else if (object instanceof Map) writeAll(`Map(${object.size}) {`, object, writeEntry, "}");
    else if (object instanceof Set) writeAll(`Set(${object.size}) {`, object, writeValue, "}");
    else if (object instanceof Error) write(`${object.name}: ${object.message}`);
    else if (object instanceof RegExp) write(`/${object.source}/${object.flags}`);
    else {
      const tag = Object.prototype.toString.call(object).slice("[object ".length, -1);
      writeAll(tag === "Object" ? "{" : `Object [${tag}] {`, Object.keys(object), writeField, "}");
    }
  };
  const writeValue = (value) => {
    if (typeof value === "string") write(quoted(value));
    else if (typeof value === "bigint") write(`${value}n`);
    else if (typeof value === "function") write(value.name ? `[Function: ${value.name}]` : "[Function (anonymous)]");
    else if (typeof value !== "object" || value === null) write(Object.is(value, -0) ? "-0" : String(value));
    else if (open.includes(value)) write("[Circular]");
    else if (open.length === MAX_DEPTH) write(Array.isArray(value) ? "[Array]" : "[Object]");
    else {
      open.push(value);
      writeObject(value);
      open.pop();
    }
  };

  for (let i = 0; i < parts.length && line.length <= room; i++) {
    if (i > 0) write(" ");
    if (typeof parts[i] === "string") write(parts[i]);
    else writeValue(parts[i]);
  }
  return line.toWellFormed();
};
