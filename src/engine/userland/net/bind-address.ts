// Whether a server binds only the loopback address, as in ip(7). Any other address counts as all.

const loopbackAddress = /^(\w+:\/\/)?-?(localhost|127(\.\d+){3}|\[::1]|::1$)(:\d+)?$/

/** Whether a list of hosts, `host:port` pairs or URLs has only loopback addresses. */
export const isLoopbackList = (list = ''): boolean =>
  list.split(/[\s,]+/).every((address) => loopbackAddress.test(address))

/** Returns the address of a listening socket, as logs print it. */
export const boundAddress = (isLoopbackOnly: boolean): string =>
  isLoopbackOnly ? '127.0.0.1' : '0.0.0.0'
