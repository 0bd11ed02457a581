export const portMax = 65_535

/** Whether a value is the number of a TCP or UDP port. */
export const isPort = (port: unknown): port is number =>
  typeof port === 'number' && Number.isInteger(port) && port > 0 && port <= portMax

/** Whether a string is a port in decimal digits. */
export const isPortText = (text: string): boolean => /^\d+$/.test(text) && isPort(Number(text))
