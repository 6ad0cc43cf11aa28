// A sentence that the tests have checked by searching all schedules of a scenario. It links to the demo.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { scenarioById } from '#content/scenarios/index.ts';
import { firstTrace } from '#lib/demo/trace-of.ts';
import { compile, type PropertyId } from '#lib/lock/index.ts';
import type { LessonClaim } from '#lib/node/course/schema.ts';

/**
 * The address of the demo that shows a claim, at the moment of the break if there is one. A claim that names an unknown
 * scenario stops the build.
 */
export function addressOfClaim(id: string, property: PropertyId): string {
  const scenario = scenarioById(id);
  if (!scenario) throw new Error(`a claim names the scenario “${id}”, and there is none`);
  const { violations } = firstTrace(compile(scenario));
  const broken = violations.find((violation) => violation.property === property);
  return broken ? `/demos/${id}?at=${broken.step + 1}` : `/demos/${id}`;
}

type ClaimProps = Readonly<LessonClaim> & { readonly children?: ReactNode };

export function Claim({ scenario, property, is, shown, verdict, children }: ClaimProps) {
  const href = addressOfClaim(scenario, property);
  if (shown) return <span className="claim">{children}</span>;
  if (verdict) {
    // Links are green, which would make a broken guarantee look like good news.
    return (
      <Link href={href} prefetch={false} className={is === 'violated' ? 'font-semibold text-broken' : undefined}>
        {children}
      </Link>
    );
  }
  return (
    <span className="claim">
      {children}{' '}
      <Link
        href={href}
        prefetch={false}
        data-whole-lesson=""
        className="font-sans text-[0.8125rem] whitespace-nowrap print:hidden"
      >
        See the demo
      </Link>
    </span>
  );
}
