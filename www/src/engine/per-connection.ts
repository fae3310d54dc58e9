import type { Connection } from "./connection.js";

/**
 * Returns a function that gives each connection its own value, so that one place never shows what belongs to the run of
 * another.
 */
export function perConnection<T>(create: (connection: Connection) => T): (connection: Connection) => T {
  const values = new WeakMap<Connection, T>();
  return (connection) => {
    const value = values.get(connection) ?? create(connection);
    values.set(connection, value);
    return value;
  };
}
