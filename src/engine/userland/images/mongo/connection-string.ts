const pattern =
  /^(?:mongodb(?:\+srv)?:\/\/)?(?:([^:@/]*):([^@/]*)@)?([^:/?,]*)(?::(\d+))?[^/?]*(?:\/([^?]*))?/

/** Parses the login, the first host and the database of a connection string. All are optional. */
export function parseConnectionString(text: string) {
  const [, user, password, host, port = '27017', database] = pattern.exec(text) ?? []
  return { user, password, host: host || '127.0.0.1', port: Number(port), database }
}
