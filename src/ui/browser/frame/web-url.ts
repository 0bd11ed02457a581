/** Resolves a reference. Undefined unless the result is a valid HTTP or HTTPS URL. */
export function absoluteWebUrl(reference: string, base?: string): string | undefined {
  try {
    const { href } = new URL(reference, base)
    return /^https?:/.test(href) ? href : undefined
  } catch {
    return undefined
  }
}
