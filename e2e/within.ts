import type { BrowserContext } from '@playwright/test'

/**
 * Resolves with the step's result, or rejects after the timeout with an error that names the step.
 */
export async function within<T>(milliseconds: number, what: string, step: Promise<T>): Promise<T> {
  let timer: ReturnType<typeof setTimeout> | undefined
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(
      () => reject(new Error(`${what} took over ${milliseconds} ms`)),
      milliseconds,
    )
  })
  try {
    return await Promise.race([step, late])
  } finally {
    clearTimeout(timer)
  }
}

/**
 * Collects the console messages, errors, crashes and closes of the context's future pages. Each
 * line starts with the page's number.
 */
export function consoleOf(context: BrowserContext): readonly string[] {
  const said: string[] = []
  let pages = 0
  context.on('page', (page) => {
    pages += 1
    const number = pages
    const say = (what: string) => said.push(`page ${number}: ${what}`)
    page.on('console', (message) => say(message.text()))
    page.on('pageerror', (error) => say(String(error)))
    page.on('crash', () => say('crashed'))
    page.on('close', () => say('closed'))
  })
  return said
}
