/** Reads the addresses at which a post calls. Without any, the node takes those of the voters. */
export function readAddresses(text: string) {
  const addresses = text.split(/[\s,;]+/).filter(Boolean)
  return addresses.length ? { addresses } : {}
}
