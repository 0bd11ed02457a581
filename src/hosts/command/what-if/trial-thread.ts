// The entry point of a thread that runs trials for `kubarium what-if`.
import { parentPort } from 'node:worker_threads'
import { replyTo } from '../../worker/trial-engine'
import { readDescriptions } from '../descriptions'

readDescriptions()
parentPort?.on('message', async (trial) => parentPort?.postMessage(await replyTo(trial)))
