export function Quote({ lead = 'You said', text }: { lead?: string; text: string | null | undefined }) {
  if (!text) return null;
  return (
    <p className="mb-3 line-clamp-3 max-w-[46rem] font-serif text-[1.0625rem] text-muted wrap-anywhere sm:text-[1.1875rem]">
      {lead}: “{text}”
    </p>
  );
}
