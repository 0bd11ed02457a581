/**
 * The pods about which the kubelet may know more than their status states, by UID. The lab reads
 * only these, so a healthy pod costs it nothing. The run never depends on this list.
 */
export class PodWatchlist {
  /** The pods in which a probe has failed. The reader removes one whose probes pass again. */
  readonly failedProbes = new Set<string>()
  /**
   * The pods whose ConfigMaps or Secrets may have changed since their start. The token is replaced
   * whenever a source, a file or a container changes, so the reader can cache its comparison by it.
   */
  readonly configTokens = new Map<string, object>()

  get isEmpty(): boolean {
    return this.failedProbes.size === 0 && this.configTokens.size === 0
  }

  onSourceChange(uid: string): void {
    this.configTokens.set(uid, {})
  }

  onContainerChange(uid: string): void {
    if (this.configTokens.has(uid)) this.onSourceChange(uid)
  }

  forget(uid: string): void {
    this.failedProbes.delete(uid)
    this.configTokens.delete(uid)
  }
}
