/** The result of a download from the real network. `lab/download.ts` describes the fields. */
export type Download =
  { readonly status: number; readonly contentType: string; readonly body: string } | DownloadError

export interface DownloadError {
  readonly reason: 'unresolved' | 'denied' | 'timeout' | 'size' | 'network'
  readonly message: string
}
