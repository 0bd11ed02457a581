// The Web Worker behind `nextContentInWorker`. It responds on the port that comes with a request.
import { type BackupRequest, nextContent } from './backup-content'

self.onmessage = async ({ data, ports: [port] }: MessageEvent<BackupRequest>) => {
  try {
    port?.postMessage({ next: await nextContent(data) })
  } catch (error) {
    port?.postMessage({ error: String(error) })
  }
}
