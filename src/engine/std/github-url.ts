// Parses the URLs of GitHub's repositories, and of the folders, files and archives in them.

export interface GitHubUrl {
  /** All that follows the host, without a final `.git` or slash. It is still percent-encoded. */
  readonly path: string
  /** `owner/repository`. Undefined unless the path begins with a valid one. */
  readonly name: string | undefined
  /** Such as `tree`, `blob`, `raw` or `archive`. Empty for the repository itself. */
  readonly view: string
  /** What follows the view: a branch, a tag or a commit, and then a path. */
  readonly rest: string
  readonly fragment: string | undefined
}

/** `github.com/me/shop/tree/main/k8s`, `git@github.com:me/shop.git`, or a raw file's URL. */
const url =
  /^(?:(?:https?|git|ssh):\/\/)?(?:git@|www\.)?(github|raw\.githubusercontent)\.com[:/]([^?#]+)[^#]*(?:#(.*))?$/is

/** Undefined for another site. */
export function parseGitHubUrl(text: string): GitHubUrl | undefined {
  const [, host = '', given, fragment] = url.exec(text) ?? []
  if (!given) return undefined
  const path = given.replace(/\/$/, '').replace(/^([^/]*\/[^/]*)\.git$/i, '$1')
  const [owner, repository = '', ...others] = path.split('/')
  const [view = '', ...rest] = host.includes('.') ? ['raw', ...others] : others
  const name = `${owner}/${repository}`
  const isValid = /^[\w-]+\/(?!\.\.?$)[\w.-]+$/.test(name)
  return { path, name: isValid ? name : undefined, view, rest: rest.join('/'), fragment }
}
