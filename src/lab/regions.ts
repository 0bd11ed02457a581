import type { ManagedName } from './spec'

export interface Region {
  readonly name: string
  readonly zones: readonly string[]
}

const zonesOf = (name: string, ends: string): Region => ({
  name,
  zones: ends.split(' ').map((end) => `${name}${end}`),
})

/** The predefined regions and zones of each provider. A spec may also use any other name. */
export const regions: { readonly [managed in ManagedName]: readonly Region[] } = {
  plain: [
    { name: 'lab', zones: ['a', 'b', 'c'] },
    zonesOf('north', '-1 -2 -3'),
    zonesOf('south', '-1 -2'),
  ],
  gke: [
    zonesOf('europe-west1', '-b -c -d'),
    zonesOf('us-central1', '-a -b -c'),
    zonesOf('asia-east1', '-a -b -c'),
  ],
  eks: [
    zonesOf('eu-central-1', 'a b c'),
    zonesOf('us-east-1', 'a b c'),
    zonesOf('ap-south-1', 'a b c'),
  ],
  aks: [
    zonesOf('westeurope', '-1 -2 -3'),
    zonesOf('eastus', '-1 -2 -3'),
    zonesOf('japaneast', '-1 -2 -3'),
  ],
}
