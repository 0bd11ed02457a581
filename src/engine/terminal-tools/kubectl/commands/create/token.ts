// `kubectl create token`. Mirrors `TokenOptions.Run` in k8s.io/kubectl.
import type { TokenRequest } from '../../../../api/generated/authentication-v1'
import { SERVICEACCOUNTS } from '../../../../api/resources'
import { seconds } from '../../../../sim/time'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { ObjectPrinter } from '../../printers/print-objects'
import { ObjectWriter } from '../../writing/writing'
import { nameFromArgs, withErrorPrefix } from './subcommand'

/**
 * The kinds that a token can be bound to, each mapped to its API version. A bound token becomes
 * invalid when its object is deleted.
 */
const boundKinds: { readonly [kind: string]: string } = { Node: 'v1', Pod: 'v1', Secret: 'v1' }

export const createToken: Command = {
  ...interfaceOf('create token'),
  *run(call) {
    const location = { namespace: call.namespace, name: nameFromArgs(call), subresource: 'token' }
    const request = {
      kind: 'TokenRequest',
      apiVersion: 'authentication.k8s.io/v1',
      metadata: {},
      spec: specOf(call),
    } as unknown as TokenRequest
    const writer = new ObjectWriter(call, 'none', {})
    const creation = writer.create(SERVICEACCOUNTS, location, request)
    const response = yield* withErrorPrefix(creation, 'failed to create token: ')
    if (call.flags.has('output')) {
      const printer = new ObjectPrinter(call, { operation: 'created', isBuilt: true })
      yield* printer.print(response)
      return
    }
    yield* call.print(`${response.status?.token ?? ''}${call.env.terminal ? '\n' : ''}`)
  },
}

function specOf({ flags }: Call): object {
  const audiences = flags.list('audience')
  const duration = flags.duration('duration')
  const [kind, name, uid] = ['kind', 'name', 'uid'].map((of) => flags.text(`bound-object-${of}`))
  if (duration < 0) throw new CliFailure('--duration must be greater than or equal to 0')
  if (duration % seconds(1) !== 0) {
    throw new CliFailure('--duration cannot be expressed in units less than seconds')
  }
  if (audiences.includes('')) throw new CliFailure('--audience must not be an empty string')
  if (!kind && name) {
    throw new CliFailure('--bound-object-name can only be set if --bound-object-kind is provided')
  }
  if (!kind && uid) {
    throw new CliFailure('--bound-object-uid can only be set if --bound-object-kind is provided')
  }
  if (kind && !Object.hasOwn(boundKinds, kind)) {
    const supported = Object.keys(boundKinds).join(', ')
    throw new CliFailure(`supported --bound-object-kind values are ${supported}`)
  }
  if (kind && !name) {
    throw new CliFailure('--bound-object-name is required if --bound-object-kind is provided')
  }
  return {
    audiences: audiences.length > 0 ? audiences : null,
    ...(duration > 0 ? { expirationSeconds: duration / seconds(1) } : {}),
    ...(kind
      ? {
          boundObjectRef: {
            kind,
            apiVersion: boundKinds[kind],
            name,
            ...(uid ? { uid } : {}),
          },
        }
      : {}),
  }
}
