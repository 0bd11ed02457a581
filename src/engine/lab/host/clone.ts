// `git clone` is one download. Its URL names the repository, and the host responds with a tar archive
// of the files. A member of type `other` stands for a file that the host left out.
import { parseGitHubUrl } from '../../std/github-url'

export interface CloneRequest {
  /** GitHub's `owner/name`. */
  readonly name: string
  /** A branch, a tag, or `HEAD`. */
  readonly ref: string
}

export const cloneUrl = ({ name, ref }: CloneRequest): string =>
  `https://github.com/${name}.git#${ref}`

/** Undefined for the URL of any other download. */
export function parseCloneUrl(url: string): CloneRequest | undefined {
  const { name, fragment: ref = '' } = parseGitHubUrl(url) ?? {}
  const isClone = name && /^\S+$/.test(ref) && url === cloneUrl({ name, ref })
  return isClone && !/\/\.\.?\//.test(`/${ref}/`) ? { name, ref } : undefined
}
