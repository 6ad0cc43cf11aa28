// Says above the page which answers in the address were ignored, so that an old link still opens.
import type { Notice } from '#lib/wizard/address.ts';

export function Notices({ notices }: { notices: readonly Notice[] }) {
  if (notices.length === 0) return null;
  return (
    <div role="status" className="page pb-0!">
      <ul className="border-l-2 border-muted pl-4 text-[0.9375rem] text-muted">
        {notices.map((notice) => (
          <li key={notice.key}>
            {notice.kind === 'gone' ? (
              <>
                This link includes an answer that no longer exists:{' '}
                <code translate="no">{`${notice.key}=${notice.value}`}</code>. It was ignored.
              </>
            ) : (
              <>
                This link answers <code translate="no">{notice.key}</code> twice, so both answers were ignored.
              </>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}
