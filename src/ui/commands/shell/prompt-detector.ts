/** How many of the last bytes of output are searched for the end of a prompt. */
const TAIL_BYTES = 32

// biome-ignore lint/suspicious/noControlCharactersInRegex: a prompt may end with a color's reset
const PROMPT_END = /[$#>](\x1b\[[\d;]*m)* (\x1b\[[\d;]*m)*$/

/**
 * Detects a shell's prompt by how the output ends, as `expect` does. So it also detects the prompts
 * of a here-document and of shells behind ssh or `kubectl exec`.
 */
export class PromptDetector {
  #state: 'starting' | 'prompt' | 'busy' | 'ended' = 'starting'
  #waiters: ((isAtPrompt: boolean) => void)[] = []

  get isIdle(): boolean {
    return this.#state === 'starting' || this.#state === 'prompt'
  }

  get hasEnded(): boolean {
    return this.#state === 'ended'
  }

  /** Resolves at the next prompt, or at once if there is one. False if the wait was cancelled. */
  wait(): Promise<boolean> {
    if (this.#state === 'prompt' || this.#state === 'ended') return Promise.resolve(this.isIdle)
    return new Promise((resolve) => this.#waiters.push(resolve))
  }

  noteOutput(bytes: Uint8Array): void {
    if (this.#state === 'ended') return
    if (!PROMPT_END.test(String.fromCharCode(...bytes.subarray(-TAIL_BYTES)))) return
    this.#state = 'prompt'
    this.#resolve(true)
  }

  noteLineSent(): void {
    if (this.isIdle) this.#state = 'busy'
  }

  cancelWaits(): void {
    this.#resolve(false)
  }

  end(): void {
    this.#state = 'ended'
    this.cancelWaits()
  }

  #resolve(isAtPrompt: boolean): void {
    for (const resolve of this.#waiters.splice(0)) resolve(isAtPrompt)
  }
}
