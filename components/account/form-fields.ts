// The fields that the forms about an account share.
import type { FormField } from './account-form.tsx';

export const emailField: FormField = { label: 'E-mail', name: 'email', type: 'email', autoComplete: 'email' };

export const currentPasswordField: FormField = {
  label: 'Current password',
  name: 'current',
  type: 'password',
  autoComplete: 'current-password',
};

export const newPasswordField: FormField = {
  label: 'New password',
  name: 'password',
  type: 'password',
  autoComplete: 'new-password',
  minLength: 10,
  hint: 'At least 10 characters.',
};
