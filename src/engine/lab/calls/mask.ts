/** The masks' patterns take quadratic time, so longer text is cut first. */
const textLengthMax = 2_000
const mask = '***'

/** Matches `user:password@`, up to the last `@`, since passwords are often not escaped. */
const userAndPassword = /(:\/\/[^\s:/@]*:|[\w.-]:(?!\/\/))[^\s"']*@/g
/** Matches a token in place of the user, as in `https://TOKEN@host`. */
const userToken = /(:\/\/)[^\s:/@]{16,}@/g
const secretSetting =
  /((?:pass|pwd|secret|token|key|sig)\w{0,12}["']?\s{0,3}[=:]\s{0,3})("[^"]*"|'[^']*'|[^\s;&,"']+)/gi

/** Masks the passwords in URLs, connection strings and settings such as `password=…`. */
export function maskPasswords(text: string): string {
  // The cut may fall inside a password, before its `@`.
  const cut = text.length > textLengthMax ? text.slice(0, textLengthMax).replace(/\S+$/, '…') : text
  return cut
    .replace(userAndPassword, `$1${mask}@`)
    .replace(userToken, `$1${mask}@`)
    .replace(secretSetting, (all: string, key: string, value: string) =>
      // `keycloak:8080` and `TOKEN_URL=http://auth` have no secret.
      /^\W?\w+:\/\//.test(value) || (key.endsWith(':') && /^(\d+(\/|$)|\*{3}@)/.test(value))
        ? all
        : `${key}${mask}`,
    )
}
