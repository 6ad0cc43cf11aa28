// The backends that are in use, by id. Code that runs or describes a scenario looks its backend up here and not in the registry, so
// that a lesson does not have to load all of them. `compile` adds the backend of each scenario.
import type { Backend, BackendId } from '../types/index.ts';

const loaded = new Map<BackendId, Backend>();

export function addBackend(backend: Backend): void {
  loaded.set(backend.id, backend);
}

export function hasBackend(id: BackendId): boolean {
  return loaded.has(id);
}

export function backendOf({ backend: id }: { readonly backend: BackendId }): Backend {
  const backend = loaded.get(id);
  if (!backend) throw new Error(`the backend '${id}' is not loaded; compile the scenario first`);
  return backend;
}
