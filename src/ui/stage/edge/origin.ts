const ORIGIN = /^(?:(\w+):\/\/)?\[?([^/]*?)\]?(?::(\d+))?(?:[/?#]|$)/

/** Returns the host and the port of a URL, which may lack its scheme. */
export function originOf(url: string) {
  const [, scheme, host = '', port = scheme === 'https' ? '443' : '80'] = ORIGIN.exec(url) ?? []
  return { host, port }
}
