declare module "virtual:notices" {
  /** Returns the address of the third-party notices. */
  export default function address(): string;
}
