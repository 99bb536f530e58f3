// Runs rustdoc, and declares the parts of its JSON format that the generator reads.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The format of the toolchain in rust-toolchain.toml. */
const FORMAT = 57;

/** A folder of its own, because RUSTC_BOOTSTRAP makes Cargo rebuild the dependencies. */
const BUILD = 'target/public-api';

/**
 * An enum of the format is an object with the name of its variant as the only key.
 *
 * @typedef {object} Type
 * @property {Path} [resolved_path]
 * @property {string} [generic]
 * @property {string} [primitive]
 * @property {Type[]} [tuple]
 * @property {Type} [slice]
 * @property {{ type: Type, len: string }} [array]
 * @property {{ type: Type, lifetime: string | null, is_mutable: boolean }} [borrowed_ref]
 * @property {{ traits: TraitBound[], lifetime: string | null }} [dyn_trait]
 * @property {Bound[]} [impl_trait]
 * @property {{ sig: Signature, generic_params: Param[] }} [function_pointer]
 * @property {{ name: string, self_type: Type, trait: Path }} [qualified_path]
 *
 * @typedef {{ id: number, args?: Args | null }} Path
 * @typedef {{ lifetime?: string, type?: Type, const?: { expr: string } }} Arg
 * @typedef {{ name: string, binding: { equality?: { type: Type }, constraint?: Bound[] } }} Constraint
 * @typedef {object} Args
 * @property {{ args: Arg[], constraints: Constraint[] }} [angle_bracketed]
 * @property {{ inputs: Type[], output: Type | null }} [parenthesized]
 *
 * @typedef {{ trait: Path, generic_params: Param[], modifier?: string }} TraitBound
 * @typedef {{ trait_bound?: TraitBound, outlives?: string, use?: Record<string, string>[] }} Bound
 * @typedef {object} ParamKind
 * @property {{ outlives: string[] }} [lifetime]
 * @property {{ bounds: Bound[], is_synthetic: boolean }} [type]
 * @property {{ type: Type }} [const]
 * @typedef {{ name: string, kind: ParamKind }} Param
 * @typedef {object} Predicate
 * @property {{ type: Type, bounds: Bound[], generic_params: Param[] }} [bound_predicate]
 * @property {{ lifetime: string, outlives: string[] }} [lifetime_predicate]
 * @typedef {{ params: Param[], where_predicates: Predicate[] }} Generics
 *
 * @typedef {{ inputs: [string, Type][], output: Type | null }} Signature
 * @typedef {object} Fn
 * @property {Signature} sig
 * @property {Generics} generics
 * @property {{ is_const: boolean, is_async: boolean }} header
 * @property {boolean} has_body
 *
 * @typedef {{ fields: number[], has_stripped_fields: boolean }} Named
 * @typedef {string | { tuple?: (number | null)[], plain?: Named, struct?: Named }} Shape
 * @typedef {{ items: number[], generics: Generics, bounds: Bound[], is_dyn_compatible: boolean }} Trait
 * @typedef {object} Impl
 * @property {Generics} generics
 * @property {Path | null} trait
 * @property {Type} for
 * @property {number[]} items
 * @property {boolean} is_negative
 * @property {boolean} is_synthetic
 * @property {Type | null} blanket_impl
 *
 * @typedef {object} Inner
 * @property {{ items: number[] }} [module]
 * @property {{ name: string, id: number | null, is_glob: boolean }} [use]
 * @property {{ kind: Shape, generics: Generics, impls: number[] }} [struct]
 * @property {{ variants: number[], generics: Generics, impls: number[] }} [enum]
 * @property {{ kind: Shape }} [variant]
 * @property {Type} [struct_field]
 * @property {Fn} [function]
 * @property {Trait} [trait]
 * @property {Impl} [impl]
 * @property {{ type: Type, generics: Generics }} [type_alias]
 * @property {{ type: Type }} [constant]
 * @property {{ type: Type }} [static]
 * @property {{ type: Type, value: string | null }} [assoc_const]
 * @property {{ type: Type | null, bounds: Bound[] }} [assoc_type]
 *
 * @typedef {{ id: number, name: string, visibility: unknown, attrs: (string | { other?: string })[], inner: Inner }} Item
 * @typedef {{ crate_id: number, path: string[], kind: string }} Summary
 * @typedef {object} Crate
 * @property {number} root
 * @property {number} format_version
 * @property {Record<number, Item>} index
 * @property {Record<number, Summary>} paths
 * @property {Record<number, { name: string }>} external_crates
 */

/**
 * Returns `interleave`, and then the crates of the workspace that it uses. Private fields are needed
 * to find the parts of a state, and hidden items to follow a re-export through them.
 * @param {string} [target] A target triple. The default is this machine.
 */
export function document(target) {
  const packages = ['--package', 'interleave', '--package', 'interleave-*'];
  const cargo = ['doc', '--locked', '--lib', '--no-deps', ...packages, '--target-dir', BUILD, ...(target ? ['--target', target] : [])];
  const rustdoc = '-Zunstable-options --output-format=json --document-hidden-items --document-private-items';
  const env = { ...process.env, RUSTC_BOOTSTRAP: '1', RUSTDOCFLAGS: rustdoc };
  execFileSync('cargo', cargo, { env, stdio: ['ignore', 'ignore', 'inherit'] });

  const root = read('interleave', target);
  const used = Object.values(root.external_crates).map(({ name }) => name).filter((name) => name.startsWith('interleave_'));
  return [root, ...used.sort().map((name) => read(name, target))];
}

/**
 * @param {string} name A crate.
 * @param {string} [target]
 * @returns {Crate}
 */
function read(name, target) {
  const crate = JSON.parse(readFileSync(join(BUILD, target ?? '', 'doc', `${name}.json`), 'utf8'));
  if (crate.format_version !== FORMAT) {
    throw new Error(`rustdoc writes format ${crate.format_version}, but the generator reads format ${FORMAT}`);
  }
  return crate;
}

/**
 * Returns true if the item itself is `#[doc(hidden)]`.
 * @param {Item | undefined} item
 */
export function isHidden(item) {
  return item?.attrs.some((attr) => typeof attr === 'object' && attr.other === '#[doc(hidden)]') ?? false;
}

/**
 * Returns the fields of a struct or a variant. A field that rustdoc leaves out is `undefined`.
 * @param {Crate} crate
 * @param {Shape} shape
 * @returns {(Item | undefined)[]}
 */
export function fieldsOf(crate, shape) {
  if (typeof shape === 'string') return [];
  const named = shape.plain ?? shape.struct;
  const ids = shape.tuple ?? [...(named?.fields ?? []), ...(named?.has_stripped_fields ? [null] : [])];
  return ids.map((id) => (id === null ? undefined : crate.index[id]));
}

/**
 * Returns the ids of the types and traits that a part of the JSON names.
 * @param {unknown} value
 * @returns {number[]}
 */
export function mentioned(value) {
  if (typeof value !== 'object' || value === null) return [];
  const own = 'path' in value && 'id' in value ? [Number(value.id)] : [];
  return [...own, ...Object.values(value).flatMap(mentioned)];
}
